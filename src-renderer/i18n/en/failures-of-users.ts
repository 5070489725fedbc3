/** Failures of users and roles. */
export default {
  USER_EXISTS: { what: 'The user {name} exists already.', next: 'Choose another name.' },
  ROLE_EXISTS: { what: 'The role {name} exists already.', next: 'Choose another name.' },
  OWN_USER: {
    what: 'This connection signs in as {name}, and would be locked out without that user.',
    next: 'Sign in as another user with the role root first.',
  },
  OWN_ROOT_ROLE: {
    what: 'This connection signs in as {name}, who would lose the role root.',
    next: 'To go ahead, refresh the users and try again.',
  },
  USER_WITHOUT_PASSWORD: {
    what: '{name} was created without a password, so etcd accepts none.',
    next: 'Delete the user, and add it again with a password.',
  },
  ACCESS_LEFT_OVER: {
    what: 'A step failed, and Quorate could not remove what it had made: {names}.',
    next: 'When the cluster answers again, delete the users and roles of that name in Access.',
  },
  AUTH_TURNED_BACK: {
    what: 'Quorate could not sign in as {name} with the role root, so it turned authentication off again.',
    next: 'Check the password. While authentication is off, you can give the user a new one.',
  },
  AUTH_LEFT_ON: {
    what: 'A step failed, and authentication may be on. This connection now signs in as {name}, who has the role root.',
    next: 'When the cluster answers again, check the users in Access, and set a password for root that you know.',
  },
  TOO_MANY_ACCOUNTS: {
    what: 'This cluster has more than {limit} users or roles, which is too many to show.',
    next: 'Use etcdctl in the terminal.',
  },
};
