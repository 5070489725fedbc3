export default {
  title: 'Doctor',
  since: 'Since {since}',
};
