import * as v from 'valibot';
import { bytes } from './base/bytes';
import { connectionRef } from './base/connection-ref';
import { failureValue } from './base/failures';
import { keyRange } from './base/key-range';
import { live, procedure, writing } from './base/procedures';
import { readFrom } from './base/read-from';

/** The name of etcd's administrator, and of the role that allows everything. */
export const ROOT = 'root';
/** The most users, and the most roles, that are read. */
export const MAX_NAMES = 10_000;

export const permissionKinds = ['read', 'write', 'readwrite'] as const;
const permission = v.object({ ...keyRange.entries, access: v.picklist(permissionKinds) });
/** What is allowed on a range of keys. */
export type Permission = v.InferOutput<typeof permission>;

const name = v.pipe(v.string(), v.minLength(1));
const password = v.pipe(v.string(), v.minLength(1));

const user = v.object({ name: v.string(), roles: v.array(v.string()) });
export type User = v.InferOutput<typeof user>;

/** The role root allows everything, and lists no permissions. */
const role = v.object({ name: v.string(), permissions: v.array(permission) });
export type Role = v.InferOutput<typeof role>;

const accounts = v.object({
  isAuthEnabled: v.boolean(),
  /** The connection's user, by password or by certificate. */
  self: v.nullable(v.string()),
  /** False for a user without the role root, who may see only themselves and their own roles. */
  isComplete: v.boolean(),
  /** Both are sorted by name. */
  users: v.array(user),
  roles: v.array(role),
  /** The connection's namespace. The keys of this area are etcd's own, so they include it. */
  namespace: bytes,
  from: readFrom,
});
/** The users and roles of a cluster. */
export type Accounts = v.InferOutput<typeof accounts>;

const accessState = v.object({
  /** null until they are read, and while etcd refuses the connection's user. */
  accounts: v.nullable(accounts),
  /** Why the last read failed; `accounts` may then be out of date. */
  failure: v.nullable(failureValue),
});
export type AccessState = v.InferOutput<typeof accessState>;

const extent = v.picklist(['all', 'part', 'none']);
const holder = v.object({ user: v.string(), read: extent, write: extent, roles: v.array(v.string()) });
/** How much of a range a user may read and write, and the roles that allow it. */
export type Holder = v.InferOutput<typeof holder>;

const mark = v.object({ ...permission.entries, role: v.string() });
/** A role's permission, with its keys as the key tree has them: inside the connection's namespace, and without it. */
export type PermissionMark = v.InferOutput<typeof mark>;

const of = { connection: connectionRef };
/** A write fails with OTHER_CLUSTER when the connection no longer leads to where its accounts were read. */
const at = { ...of, ...readFrom.entries };

const onUser = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.object({ ...at, user: name, ...entries });
const onRole = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.object({ ...at, role: name, ...entries });

type Target = v.InferOutput<typeof connectionRef>;
const ofUser = (input: { connection: Target; user: string }) =>
  ({ action: 'user', to: input.connection, subject: input.user }) as const;
const ofRole = (input: { connection: Target; role: string }) =>
  ({ action: 'role', to: input.connection, subject: input.role }) as const;
const ofAuth = (input: { connection: Target }) => ({ action: 'auth', to: input.connection }) as const;

/**
 * Users, roles and authentication. While authentication is on, every write needs the role root. A write that creates
 * something removes it again when a later step fails; ACCESS_LEFT_OVER names what it could not remove.
 */
export const access = {
  /**
   * Notices changes by other clients within 5 s. Where etcd tells no revision of its users (3.4), everything is read again,
   * less often the more there is. TOO_MANY_ACCOUNTS is one of its failures.
   */
  watch: live(v.object(of), accessState),
  /** Reads everything again. A failure goes to `watch`. */
  refresh: procedure.input(v.object(of)).output(v.void()),
  /** The users whose roles allow anything in a range, by name; null until the accounts are read. */
  holders: live(v.object({ ...of, range: keyRange }), v.nullable(v.array(holder))),
  /** What a user's roles allow together, in order and without overlaps; null until the accounts are read. */
  permitted: live(v.object({ ...of, user: name }), v.nullable(v.array(permission))),
  /**
   * The permissions of all roles, for the key tree. Asks etcd once a minute if the connection has a user. Otherwise it has only
   * what was read for the other procedures.
   */
  marks: live(v.object(of), v.array(mark)),

  /** A user without a password signs in with a client certificate. USER_EXISTS. */
  addUser: writing(onUser({ password: v.nullable(password), roles: v.array(name) }), ofUser).output(v.void()),
  /** OWN_USER for the connection's own user while authentication is on. */
  deleteUser: writing(onUser({}), ofUser).output(v.void()),
  /** If the connection signs in as that user, it goes on with the new password. USER_WITHOUT_PASSWORD. */
  setPassword: writing(onUser({ password }), ofUser).output(v.void()),
  grantRole: writing(onUser({ role: name }), ofUser).output(v.void()),
  /** OWN_ROOT_ROLE when the connection's own user would lose the role root, unless the user `givesUpRoot`. */
  revokeRole: writing(onUser({ role: name, givesUpRoot: v.optional(v.boolean(), false) }), ofUser).output(
    v.void(),
  ),

  /** ROLE_EXISTS. */
  addRole: writing(onRole({}), ofRole).output(v.void()),
  /** Takes the role from all its users, too. */
  deleteRole: writing(onRole({}), ofRole).output(v.void()),
  /** Replaces a permission of the role on exactly the same keys. */
  grantPermission: writing(onRole({ permission }), ofRole).output(v.void()),
  revokePermission: writing(onRole({ range: keyRange }), ofRole).output(v.void()),

  /**
   * Makes a role with one permission, and a user of the same name who has it. USER_EXISTS, ROLE_EXISTS. Returns the lines of
   * a .env file for that user, except for the password.
   */
  addService: writing(onUser({ password, permission }), ofUser).output(v.object({ env: v.string() })),

  /**
   * Turns authentication on, and makes the user root and gives it the role root where either is missing. The connection goes on as
   * root with `rootPassword`, or as its own user when that is null. If that user then cannot manage the cluster,
   * authentication is turned off again: AUTH_TURNED_BACK, or AUTH_LEFT_ON when that fails.
   */
  enableAuth: writing(v.object({ ...at, rootPassword: v.nullable(password) }), ofAuth).output(v.void()),
  /** Users and roles are kept, and so is the connection's sign-in. */
  disableAuth: writing(v.object(at), ofAuth).output(v.void()),
};
