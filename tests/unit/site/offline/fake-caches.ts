/** The parts of the Cache API and of the Web Locks API that offline copies use. */
export function fakeCaches() {
  const stores = new Map<string, Map<string, Response>>();
  return {
    keys: async () => [...stores.keys()],
    has: async (name) => stores.has(name),
    delete: async (name) => stores.delete(name),
    match: async (url, { cacheName }) => stores.get(cacheName)?.get(url)?.clone(),
    async open(name) {
      const store = stores.get(name) ?? new Map();
      stores.set(name, store);
      return {
        put: async (url, file) => void store.set(url, file),
        delete: async (url) => store.delete(url),
      };
    },
  };
}

export const fakeLocks = { request: (_name, ...rest) => rest.at(-1)({}) };
