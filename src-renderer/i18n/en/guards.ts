export default {
  title: 'Guards',
  since: 'Since {since}',
};
