import { BrowserWindow, Menu, type MenuItemConstructorOptions } from 'electron';
import { texts } from '../base/texts';
import { leaveWhenIdle } from './busy';

export interface MenuActions {
  newWindow(): void;
  openDataFolder(): void;
  openDocumentation(): void;
}

const reload = (): MenuItemConstructorOptions => ({
  label: texts.menu.reload,
  accelerator: 'CommandOrControl+R',
  click: (_item, window) => {
    if (window instanceof BrowserWindow) void leaveWhenIdle(window, () => window.reload());
  },
});

const separator: MenuItemConstructorOptions = { type: 'separator' };

/** Electron's own labels for its roles are English. */
const item = (
  role: NonNullable<MenuItemConstructorOptions['role']>,
  name: keyof typeof texts.menu,
): MenuItemConstructorOptions => ({ role, label: texts.menu[name] });

/**
 * Sets the menu for what a window's own commands do not cover: windows and the clipboard. It is at the top of
 * the screen on macOS, in each window elsewhere.
 */
export function setApplicationMenu(actions: MenuActions, mac = process.platform === 'darwin'): void {
  const template: MenuItemConstructorOptions[] = [
    ...(mac ? [appMenu()] : []),
    {
      label: texts.menu.file,
      submenu: [
        {
          label: texts.menu.newWindow,
          accelerator: 'CommandOrControl+Shift+N',
          click: () => actions.newWindow(),
        },
        { label: texts.menu.openDataFolder, click: () => actions.openDataFolder() },
        separator,
        item('close', 'close'),
        ...(mac ? [] : [item('quit', 'quit')]),
      ],
    },
    {
      label: texts.menu.edit,
      submenu: [
        item('undo', 'undo'),
        item('redo', 'redo'),
        separator,
        item('cut', 'cut'),
        item('copy', 'copy'),
        item('paste', 'paste'),
        separator,
        item('selectAll', 'selectAll'),
      ],
    },
    {
      label: texts.menu.view,
      submenu: [
        reload(),
        item('toggleDevTools', 'devTools'),
        separator,
        item('togglefullscreen', 'fullScreen'),
      ],
    },
    {
      ...item('windowMenu', 'window'),
      submenu: [
        item('minimize', 'minimize'),
        ...(mac ? [item('zoom', 'zoom'), separator, item('front', 'front')] : [item('close', 'close')]),
      ],
    },
    {
      ...item('help', 'help'),
      submenu: [
        { label: texts.menu.documentation, click: () => actions.openDocumentation() },
        ...(mac ? [] : [separator, item('about', 'about')]),
      ],
    },
  ];
  Menu.setApplicationMenu(Menu.buildFromTemplate(template));
}

function appMenu(): MenuItemConstructorOptions {
  const hiding = [item('hide', 'hide'), item('hideOthers', 'hideOthers'), item('unhide', 'showAll')];
  return {
    role: 'appMenu',
    submenu: [
      item('about', 'about'),
      separator,
      item('services', 'services'),
      separator,
      ...hiding,
      separator,
      item('quit', 'quit'),
    ],
  };
}
