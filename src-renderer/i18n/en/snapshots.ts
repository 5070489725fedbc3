export default {
  title: 'Snapshots',
  since: 'Since {since}',
};
