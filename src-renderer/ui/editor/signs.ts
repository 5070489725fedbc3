import type { Extension } from '@codemirror/state';
import {
  Decoration,
  EditorView,
  MatchDecorator,
  ViewPlugin,
  type ViewUpdate,
  WidgetType,
} from '@codemirror/view';
import { MAX_SIGNS, SIGNS, UNSEEN } from '@shared/values/signs';
import { t, type TextKey } from '../../i18n/text';

const RETURN = 0x0d;
/** Unicode has a picture for each character below the space, from here on. */
const PICTURES = 0x2400;

const names: Readonly<Record<number, TextKey>> = {
  0x00: 'ui.editor.signs.null',
  0x07: 'ui.editor.signs.bell',
  0x08: 'ui.editor.signs.backspace',
  0x0b: 'ui.editor.signs.verticalTab',
  0x0d: 'ui.editor.signs.return',
  0x1b: 'ui.editor.signs.escape',
  0x200b: 'ui.editor.signs.zeroWidthSpace',
  0x200c: 'ui.editor.signs.nonJoiner',
  0x200d: 'ui.editor.signs.joiner',
  0x200e: 'ui.editor.signs.leftToRightMark',
  0x200f: 'ui.editor.signs.rightToLeftMark',
  0x2028: 'ui.editor.signs.lineSeparator',
  0x2029: 'ui.editor.signs.paragraphSeparator',
  0x202d: 'ui.editor.signs.leftToRightOverride',
  0x202e: 'ui.editor.signs.rightToLeftOverride',
  0x2066: 'ui.editor.signs.leftToRightIsolate',
  0x2067: 'ui.editor.signs.rightToLeftIsolate',
  0x2069: 'ui.editor.signs.popIsolate',
  0xfeff: 'ui.editor.signs.noBreakSpace',
  0xfffc: 'ui.editor.signs.objectReplacement',
};

function titleOf(code: number): string {
  const key = names[code];
  return t('ui.editor.controlCharacter', { name: key ? t(key) : `0x${code.toString(16)}` });
}

class Sign extends WidgetType {
  constructor(private readonly code: number) {
    super();
  }

  override eq(other: Sign): boolean {
    return other.code === this.code;
  }

  /** The carriage return of a line end gets a quiet sign that every font has. */
  override toDOM(): HTMLElement {
    const { code } = this;
    const look =
      code === RETURN
        ? { className: 'cm-return', textContent: 'CR' }
        : {
            className: 'cm-specialChar',
            textContent: code < 0x20 ? String.fromCharCode(PICTURES + code) : '•',
          };
    return Object.assign(document.createElement('span'), { ...look, title: titleOf(code) });
  }

  override ignoreEvent(): boolean {
    return false;
  }
}

const asSigns = new MatchDecorator({
  regexp: new RegExp(SIGNS),
  decoration: ([found]) => Decoration.replace({ widget: new Sign(found.codePointAt(0) ?? 0) }),
});

const asDots = new MatchDecorator({
  regexp: new RegExp(`(?:${UNSEEN})+`, 'gu'),
  decoration: () =>
    Decoration.mark({ class: 'cm-specialChar cm-dots', attributes: { title: t('ui.editor.manySigns') } }),
});

/** The browser draws the dots as it does those of a password. They cost what letters cost, and the cursor moves through them. */
const dots = EditorView.theme({ '.cm-dots': { '-webkit-text-security': 'disc' } });

const drawn = ViewPlugin.fromClass(
  class {
    decorations = Decoration.none;
    /** Holds until the text changes. Dots and signs differ in width, so to go back while scrolling could flicker without end. */
    private isCrowded = false;

    constructor(view: EditorView) {
      this.draw(view);
    }

    update({ view, docChanged, viewportChanged }: ViewUpdate) {
      if (docChanged) this.isCrowded = false;
      if (docChanged || viewportChanged) this.draw(view);
    }

    private draw(view: EditorView) {
      const each = this.isCrowded ? null : asSigns.createDeco(view);
      this.isCrowded = !each || each.size > MAX_SIGNS;
      this.decorations = each && !this.isCrowded ? each : asDots.createDeco(view);
    }
  },
  { decorations: ({ decorations }) => decorations },
);

/**
 * Draws a sign for each character that nobody would see. When too many are in view, they become plain dots. The count is
 * taken from what is about to be drawn, so it holds however the text came in.
 */
export const signs: Extension = [drawn, dots];
