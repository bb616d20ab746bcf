/** @deprecated Use `src/widgets/ui/frame/useLinkedSettings.ts`. */
export { type LinkedSettings, type SettingsCodec, useLinkedSettings } from '../ui/frame/useLinkedSettings.ts';
