/** A command could not reach an engine, or lost it. The message is for the user, and says what to do. */
export class EngineUnavailable extends Error {
  override readonly name = 'EngineUnavailable';
}
