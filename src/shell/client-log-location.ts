/** Location of the exam's client log. It is a separate module so that texts can import it without the simulator. */
export const CLIENT_LOG = { host: 'zeuge', path: '/var/log/client.log' } as const;
