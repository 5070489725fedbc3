export default {
  title: 'Storage',
  since: 'Since {since}',
};
