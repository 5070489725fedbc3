export default {
  title: 'Storage',
};
