export { headlessHost } from '../hosting/headless-host';
