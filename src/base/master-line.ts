/** The line of ZooKeeper's releases that `master` leads to. Error messages need it before the engine has loaded. */

export const MASTER_LINE = '3.10';
