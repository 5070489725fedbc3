export default {
  title: 'Backups',
  since: 'Since {since}',
};
