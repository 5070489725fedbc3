export { scan } from '../../etcd/calls/scan';
