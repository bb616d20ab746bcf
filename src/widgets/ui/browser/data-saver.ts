/** Whether the browser's data saver (Save-Data) is switched on. */
export function isDataSaverOn(): boolean {
  return 'connection' in navigator && Object(navigator.connection).saveData === true;
}
