/** A cluster's name as it is typed in a command that a text suggests. */
export const typed = (name: string) => (/^[\w.-]+$/.test(name) ? name : `'${name}'`);
