/** What an editor needs to help with a language of ours. */
export interface Assistant {
  /** The words that fit after a text, which ends where the word begins. */
  complete(before: string): readonly string[];
  /** What is wrong in a text; `from` and `to` count characters. */
  check(
    text: string,
  ): Promise<readonly { readonly from: number; readonly to: number; readonly message: string }[]>;
}
