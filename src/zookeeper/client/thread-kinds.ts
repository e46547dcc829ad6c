/**
 * Kinds of client threads, after those of ClientCnxn. Java's SendThread handles both the socket and the outgoing queue
 * with one selector. A simulated thread can wait for only one source of input. The reading half is therefore a separate
 * thread for each connection, with the same memory.
 */
export const SEND_THREAD = 64; // ClientCnxn.SendThread; calls are submitted to its mailbox
export const EVENT_THREAD = 65; // ClientCnxn.EventThread; exists only with an application
export const READ_THREAD = 66; // reading half of SendThread; its incarnation is the connection number
export const READ_WRITE_SEARCH = 67; // asks another server whether it accepts writes

export const CLIENT_THREAD_NAMES: readonly string[] = ['SendThread', 'EventThread', 'ReadThread', 'ReadWriteSearch'];
