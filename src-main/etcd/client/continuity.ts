/**
 * Tracks since when each endpoint has answered without losing a connection. A restore stops every member, so an endpoint that
 * has stayed proves that none took place.
 */
export class Continuity {
  #now = 0;
  readonly #since = new Map<string, number>();

  /** The present moment, for `hasStayed`. */
  get now(): number {
    return this.#now;
  }

  answered(endpoint: string): void {
    if (!this.#since.has(endpoint)) this.#since.set(endpoint, ++this.#now);
  }

  lost(endpoint: string): void {
    this.#since.delete(endpoint);
  }

  /** Whether the endpoint answered at that moment, and is not known to have been lost since. */
  hasStayed(endpoint: string, moment: number): boolean {
    return (this.#since.get(endpoint) ?? Infinity) <= moment;
  }
}
