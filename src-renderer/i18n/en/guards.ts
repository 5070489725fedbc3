export default {
  title: 'Guards',
  cluster: 'Cluster',
  since: 'Since {since}',
};
