import type { Area } from '../../navigation/area';
import { useSnippetMenu } from './actions';
import ConnectButton from './ConnectButton.vue';
import SnippetDialogs from './SnippetDialogs.vue';

export const snippetsArea: Area = {
  id: 'snippets',
  always: SnippetDialogs,
  ofCluster: { inHeader: ConnectButton, useMenu: useSnippetMenu },
};
