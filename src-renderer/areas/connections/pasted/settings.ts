import {
  clientOption,
  looksLikeProof,
  NAMES,
  type Option,
  type Origin,
  SWITCHES,
  variableFor,
} from './names';
import { CLIENT_PORT, Container, containersOf } from './containers';
import { END, Scope, shellWords, type Word } from './shell-words';
import { userOfUrl } from './url';
import { type Entry, yamlEntries } from './yaml';

/** The names that lead to a scalar, together. Each item of a list repeats them, so longer ones are left out. Characters. */
const MAX_PATH_LENGTH = 500;
/** Further scalars are ignored. A manifest has about forty characters for each, so the longest paste has half as many. */
const MAX_SCALARS = 10_000;
/** Commands inside the words of commands. A word can stand for itself, as `$(etcdctl get a)` does. */
const MAX_COMMAND_DEPTH = 5;

/** A word that grows with each value of a list. */
interface Said {
  text: string;
  readonly missing: string[];
}

/** Where a text says that a server can be reached. */
export interface ServerAddress {
  /** What runs the server: a service of a compose file, or a command. */
  readonly place: string;
  /** Separated as in a list; '' when only variables without a value say it. */
  readonly addresses: string;
  /** Those variables. */
  readonly missing: readonly string[];
}

/**
 * The settings that a text names, by whom they are meant for. Later ones replace earlier ones; only the addresses of
 * several servers stand side by side.
 */
export class Settings {
  readonly #found = new Map<Origin, Map<Option, Said>>();
  readonly #servers = new Map<Option, Map<string, Word>>();
  /** What the text is about now: see `ServerAddress`. */
  place = '';
  /** Addresses that stand alone and hold a user, such as `etcd://root:secret@a:2379`. */
  readonly urls: Word[] = [];
  /** The names of other clients that look as if they matter, and that we do not know. */
  readonly unknown = new Set<string>();
  /** By their place: see `ServerAddress`. */
  containers = new Map<string, Container>();
  /** What a server's image sets as the password of `root`. */
  rootPassword: Word | undefined;
  #named = false;

  /** Whether the text says anything about etcd. */
  get recognized(): boolean {
    return this.#named || this.of('client').has('endpoints') || this.published.length > 0;
  }

  /** Where the containers publish etcd's usual port: `host:port`. */
  get published(): readonly string[] {
    return [...this.containers.values()].flatMap((container) => container.published(CLIENT_PORT) ?? []);
  }

  /** The text names etcdctl or a variable of it. */
  recognize(): void {
    this.#named = true;
  }

  of(origin: Origin): ReadonlyMap<Option, Word> {
    return this.#found.get(origin) ?? new Map<Option, Word>();
  }

  /** Where each server says that it can be reached, or else where it listens. */
  get servers(): readonly ServerAddress[] {
    const listen = this.#servers.get('listen');
    return [...(this.#servers.get('endpoints') ?? listen ?? [])].map(([place, said]) => {
      const known = [said, listen?.get(place)].find((word) => word?.missing.length === 0);
      return { place, addresses: known?.text ?? '', missing: said.missing };
    });
  }

  set(origin: Origin, option: Option, value: Word): void {
    if (origin === 'server') {
      const addresses = this.#servers.get(option) ?? new Map<string, Word>();
      this.#servers.set(option, addresses.set(this.place, value));
    }
    // The names that other clients use are everybody's.
    if (origin !== 'client') this.#named = true;
    const found = this.#found.get(origin) ?? new Map<Option, Said>();
    this.#found.set(origin, found.set(option, { text: value.text, missing: [...value.missing] }));
  }

  /** Another value of a list. */
  append(origin: Origin, option: Option, value: Word): void {
    const said = this.#found.get(origin)?.get(option);
    if (!said) {
      this.set(origin, option, value);
      return;
    }
    said.text += `,${value.text}`;
    said.missing.push(...value.missing);
  }
}

/** Reads a command line, a script, or a file of variables. */
export function readShell(text: string, settings: Settings): void {
  const scope = new Scope();
  new ShellReader(settings, scope).read(shellWords(text, scope));
}

/** Reads a manifest of Kubernetes, a compose file, etcd's own file, or the settings of another client. */
export function readYaml(text: string, settings: Settings): void {
  const scope = new Scope();
  const reader = new ShellReader(settings, scope);
  const entries = yamlEntries(text, MAX_SCALARS).filter(({ path }) => lengthOf(path) <= MAX_PATH_LENGTH);
  settings.containers = containersOf(entries);
  const commands = new Map<string, Word[]>();
  const names = namesOf(entries);
  for (const { path, value } of entries) {
    const [name = '', above = ''] = [path.at(-1), path.at(-2)];
    settings.place = serviceOf(path);
    const variable = name === 'value' ? (names.get(placeOf(path)) ?? null) : name;
    const inside = [...shellWords(`"${value.replaceAll(/["\\]/g, '\\$&')}"`, scope)].filter((w) => w !== END);
    const word = inside[0] ?? { text: value, missing: [] };
    if (variable !== null && /^[A-Z_][A-Z0-9_]*$/.test(variable)) reader.assign(variable, word);
    else if (isListItem(name)) {
      const list = placeOf(path);
      const words = commands.get(list) ?? [];
      commands.set(list, words);
      words.push(word);
      readClient(path.slice(0, -1), word, settings);
    } else if (hasCommand(value)) reader.read(shellWords(value, scope), settings.place);
    // The values of Bitnami's chart.
    else if (name === 'rootPassword' && above === 'rbac') reader.assign('ETCD_ROOT_PASSWORD', word);
    else if (NAMES.server[name] && above !== 'peer-transport-security')
      settings.set('server', NAMES.server[name], word);
    else readClient(path, word, settings);
  }
  for (const [list, words] of commands) reader.read(words, serviceOf(list.split('\n')));
}

/** The service of a compose file; '' elsewhere. */
function serviceOf([top, service = '']: readonly string[]): string {
  return top === 'services' ? service : '';
}

/** The first `name` of each place in a text. */
function namesOf(entries: readonly Entry[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  for (const { path, value } of entries)
    if (path.at(-1) === 'name' && !names.has(placeOf(path))) names.set(placeOf(path), value);
  return names;
}

function lengthOf(path: readonly string[]): number {
  return path.reduce((sum, name) => sum + name.length, 0);
}

function placeOf(path: readonly string[]): string {
  return path.slice(0, -1).join('\n');
}

/** Settings below a name such as `etcd3`, or of a file that has nothing else. */
function readClient(path: readonly string[], value: Word, settings: Settings): void {
  const [name = '', above] = [path.at(-1), path.slice(0, -1)];
  const option = clientOption(name);
  const isOurs = above.length === 0 || above.some((each) => /^etcd3?$/i.test(each));
  if (option && isOurs) settings.append('client', option, value);
  else if (isOurs && looksLikeProof(name)) settings.unknown.add(name);
}

function isListItem(name: string): boolean {
  return name.startsWith('#');
}

function hasCommand(text: string): boolean {
  return (
    /\s/.test(text) && /(^|[\s/\\"'(=])etcdctl(\.exe)?\s|--etcd-servers|--advertise-client-urls/.test(text)
  );
}

/** A word that has a command, without a variable's name before it or `$(…)` around it. */
function commandIn(text: string): string {
  return text.replace(/^(?!ETCDCTL_)\w+=/, '').replace(/^\$\(([^()]*)\)$/, '$1');
}

class ShellReader {
  readonly #settings: Settings;
  readonly #scope: Scope;
  #commands = 0;

  constructor(settings: Settings, scope: Scope) {
    this.#settings = settings;
    this.#scope = scope;
  }

  /** `place`: what the words run in; each command is a place of its own when omitted. */
  read(words: Iterable<Word | typeof END>, place?: string, depth = 0): void {
    let command: 'etcdctl' | null = null;
    let expects: ((value: Word) => void) | null = null;
    let fish = 0;
    let first: Word | null = null;
    let ended = false;
    let isNext = false;
    let container: Container | null = null;
    for (const word of words) {
      if (word === END) {
        [expects, isNext] = [null, true];
        continue;
      }
      // A flag on a line of its own belongs to the command above: its backslash was lost on the way.
      if (isNext && !word.text.startsWith('-'))
        [command, fish, first, ended, container] = [null, 0, null, false, null];
      isNext = false;
      if (ended) continue;
      if (expects) {
        expects(word);
        expects = null;
        continue;
      }
      if (first === null) this.#settings.place = place ?? this.#placeOf(word);
      first ??= word;
      if (container === null && /(^|\/)(docker|podman|nerdctl)$/.test(word.text)) {
        container = new Container();
        this.#settings.containers.set(this.#settings.place, container);
      }
      const takes = command === null ? container?.read(word.text) : null;
      if (takes) {
        expects = ({ text }) => takes(text);
        continue;
      }
      // `set -gx NAME value`, in fish.
      if (first.text === 'set' && fish === 0 && /^-[a-z]+$/.test(word.text)) fish = 1;
      else if (fish === 1) {
        fish = 2;
        expects = (value) => this.assign(word.text, value);
      } else if (command === null && depth < MAX_COMMAND_DEPTH && hasCommand(word.text))
        this.read(shellWords(commandIn(word.text), this.#scope), this.#settings.place, depth + 1);
      else if (command === null && /(^|[/\\=])etcdctl(\.exe)?$/.test(word.text)) {
        command = 'etcdctl';
        this.#settings.recognize();
      } else if (command !== null && word.text === '--') ended = true;
      else expects = this.#flag(word, command ?? 'other') ?? this.#assignment(word);
    }
  }

  /** Variables that are set line by line are about one server. */
  #placeOf({ text }: Word): string {
    return /^(export|set|\$env:.*|\w+=.*)$/s.test(text) ? '' : `command ${++this.#commands}`;
  }

  /** Takes the variable over, for those that follow and as a setting. */
  assign(name: string, value: Word): void {
    this.#scope.set(name, value);
    if (name === 'ETCD_ROOT_PASSWORD' && value.text !== '') {
      this.#settings.rootPassword = value;
      this.#settings.recognize();
    }
    // etcd itself has no such variable.
    const setting = variableFor(name, this.#scope.has('ETCD_ENDPOINTS'));
    if (setting) this.#settings.set(setting.origin, setting.option, value);
    else if (/^ETCDCTL_/.test(name)) this.#settings.recognize();
  }

  /** Reads `--name=value`; returns what is to be done with the next word when the value is there. */
  #flag(word: Word, command: 'etcdctl' | 'other'): ((value: Word) => void) | null {
    const [, name = '', given] = /^--?([a-z][a-z0-9-]*)(?:=([^]*))?$/.exec(word.text) ?? [];
    const origins: readonly Origin[] = command === 'etcdctl' ? ['etcdctl'] : ['apiserver', 'server'];
    const origin = origins.find((each) => NAMES[each][name]);
    const option = origin && NAMES[origin][name];
    if (!origin || !option) return null;
    const take = (value: Word) => this.#settings.set(origin, option, value);
    if (given !== undefined) take({ text: given, missing: word.missing });
    else if (SWITCHES.has(option)) take({ text: 'true', missing: [] });
    else return take;
    return null;
  }

  #assignment({ text, missing }: Word): null {
    const [, name, value = ''] = /^(?:\$env:|Environment=|--env=|-e)?([A-Za-z_]\w*)=([^]*)$/.exec(text) ?? [];
    const url = userOfUrl(text);
    if (name !== undefined) this.assign(name, { text: value, missing });
    else if (url?.user !== undefined || url?.isAmbiguous || /^etcd[3s]?(\+\w+)?:\/\//i.test(text))
      this.#settings.urls.push({ text, missing });
    return null;
  }
}
