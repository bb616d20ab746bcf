/**
 * The host and path of the exam's client log, which records when guests were reachable. It is a separate module so
 * that UI texts can import it without loading the simulator.
 */
export const CLIENT_LOG = { host: 'zeuge', path: '/var/log/client.log' } as const;
