/** Locates the external programs that only the release tests need: nginx, Firefox and WebKit. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

function find(envVariable: string, names: readonly string[]): string {
  const folders = [...(process.env.PATH ?? '').split(delimiter), '/usr/sbin'];
  const candidates = names.flatMap((name) => folders.map((folder) => join(folder, name)));
  const configuredPath = process.env[envVariable];
  const found = (configuredPath ? [configuredPath] : candidates).find((file) => existsSync(file));
  if (found) return found;
  throw new Error(
    `The release tests need ${configuredPath || names[0]}. Install it, or set ${envVariable} to its program file.`,
  );
}

export const findNginx = () => find('NGINX_PATH', ['nginx']);

export const findFirefox = () => find('FIREFOX_PATH', ['firefox-esr', 'firefox']);

/** Locates WebKit's driver and Xvfb, which Debian ships in `webkit2gtk-driver` and `xvfb`. */
export const findWebKit = () => ({
  driver: find('WEBKIT_DRIVER_PATH', ['WebKitWebDriver']),
  xvfb: find('XVFB_PATH', ['Xvfb']),
});
