import { createPinia } from 'pinia';
import { createApp } from 'vue';
import App from './App.vue';
import { areas } from './areas';
import AudienceApp from './AudienceApp.vue';
import { language } from './i18n/language';
import { areasKey } from './navigation/area';
import { isAudience } from './navigation/presenting';
import { connection } from './rpc/engine';
import { keepFocus } from './shell/keep-focus';
import { keepPage } from './shell/keep-page';
import { reportUnexpected } from './shell/unexpected';
import { keepPressesSingle } from './ui/buttons/one-press';
import { refuseHugePaste } from './ui/overlays/huge-paste';

document.documentElement.lang = language;
keepPage();
keepFocus();
keepPressesSingle();
window.addEventListener('beforeinput', refuseHugePaste);
connection.start();
const app = createApp(isAudience ? AudienceApp : App);
app.config.errorHandler = reportUnexpected;
window.addEventListener('unhandledrejection', (event) => {
  event.preventDefault();
  reportUnexpected(event.reason);
});
app.provide(areasKey, areas).use(createPinia()).mount('#app');
