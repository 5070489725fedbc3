export default {
  title: 'Metrics',
  since: 'Since {since}',
};
