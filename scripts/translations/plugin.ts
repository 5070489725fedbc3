import { resolve } from 'node:path';
import { type Plugin, runnerImport } from 'vite';
import { mistakesIn } from './mistakes';

interface AllTexts {
  readonly allTexts: readonly { name: string; english: object; translated: object | null }[];
}

/** Fails the build when a translation lacks a text, or has other placeholders than the English. */
export function checkTranslations(): Plugin {
  return {
    name: 'check-translations',
    async buildStart() {
      const { module } = await runnerImport<AllTexts>(resolve('scripts/translations/all-texts.ts'), {
        configFile: false,
        logLevel: 'error',
        resolve: { alias: { '@shared': resolve('src-shared') } },
      });
      const mistakes = module.allTexts.flatMap(({ name, english, translated }) =>
        (translated ? mistakesIn(translated, english) : ['is not translated']).map(
          (mistake) => `${name}: ${mistake}`,
        ),
      );
      if (mistakes.length > 0) this.error(`The translations have mistakes:\n${mistakes.join('\n')}`);
    },
  };
}
