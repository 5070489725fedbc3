export default {
  title: 'Access',
  since: 'Since {since}',
};
