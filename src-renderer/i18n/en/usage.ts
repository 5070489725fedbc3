export default {
  title: 'Usage',
  since: 'Since {since}',
};
