/** The numbers of ZooKeeper's protocol, from `ZooDefs`, `KeeperException` and `ClientCnxn`. */

export const opcodes = {
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getAcl: 6,
  setAcl: 7,
  getChildren: 8,
  sync: 9,
  ping: 11,
  getChildren2: 12,
  check: 13,
  multi: 14,
  create2: 15,
  reconfig: 16,
  checkWatches: 17,
  removeWatches: 18,
  createContainer: 19,
  createTtl: 21,
  multiRead: 22,
  auth: 100,
  setWatches: 101,
  sasl: 102,
  getEphemerals: 103,
  getAllChildrenNumber: 104,
  setWatches2: 105,
  addWatch: 106,
  whoAmI: 107,
  close: -11,
} as const

export const errors = {
  ok: 0,
  system: -1,
  notTried: -2,
  unimplemented: -6,
  badArguments: -8,
  noNode: -101,
  noPermission: -102,
  badVersion: -103,
  ephemeralParent: -108,
  nodeExists: -110,
  notEmpty: -111,
  invalidAcl: -114,
  authFailed: -115,
  noWatcher: -121,
  reconfigDisabled: -123,
  authRequired: -124,
} as const

export const eventTypes = { created: 1, deleted: 2, changed: 3, 'children-changed': 4 } as const

export const eventXid = -1
export const authXid = -4
export const connectedState = 3
export const passwordBytes = 16
