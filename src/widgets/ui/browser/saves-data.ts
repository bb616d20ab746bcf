/** Has the reader asked the browser to download as little as possible? */
export function savesData(): boolean {
  return 'connection' in navigator && Object(navigator.connection).saveData === true;
}
