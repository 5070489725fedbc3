import { createPinia } from 'pinia';
import { createApp } from 'vue';
import App from './App.vue';
import { areas } from './areas';
import AudienceApp from './AudienceApp.vue';
import { areasKey } from './navigation/area';
import { preloadDeferred } from './navigation/deferred';
import { isAudience } from './navigation/presenting';
import { connection } from './rpc/engine';
import { followLanguage, followSystemLanguage } from './settings/follow-language';
import { syncPreferences } from './settings/sync-preferences';
import { keepFocus } from './shell/keep-focus';
import { keepPage } from './shell/keep-page';
import { reportUnexpected } from './shell/unexpected';
import { keepPressesSingle } from './ui/buttons/one-press';
import { ignoreComposingKeys } from './ui/form/composition';
import { refuseHugePaste } from './ui/overlays/huge-paste';

ignoreComposingKeys();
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
app.provide(areasKey, areas).use(createPinia());
void Promise.all(isAudience ? [followSystemLanguage()] : [followLanguage(), syncPreferences()]).then(() => {
  app.mount('#app');
  if (!isAudience) void preloadDeferred();
});
