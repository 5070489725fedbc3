/** The texts of a drill, of its script or of its run. */
interface DrillTexts {
  readonly title: string;
  readonly about?: string;
  readonly steps: readonly { readonly title: string; readonly say: string }[];
}

/** The texts of the built-in drills in another language, by their English. */
export type DrillDictionary = Readonly<Record<string, string>>;

/** Its texts in the order of its file. */
export function textsOfDrill({ title, about, steps }: DrillTexts): string[] {
  return [title, ...(about === undefined ? [] : [about]), ...steps.flatMap((step) => [step.title, step.say])];
}

/** A drill as it is shown. One with any text of the user's own stays as it is written. */
export function translatedDrill<Drill extends DrillTexts>(drill: Drill, dictionary: DrillDictionary): Drill {
  if (!textsOfDrill(drill).every((text) => !text || Object.hasOwn(dictionary, text))) return drill;
  const said = (text: string) => dictionary[text] ?? text;
  return {
    ...drill,
    title: said(drill.title),
    ...(drill.about !== undefined && { about: said(drill.about) }),
    steps: drill.steps.map((step) => ({ ...step, title: said(step.title), say: said(step.say) })),
  };
}
