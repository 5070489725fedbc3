export default {
  title: 'Routes',
  since: 'Since {since}',
};
