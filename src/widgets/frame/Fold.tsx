/** @deprecated Use `Disclosure` from `src/widgets/ui/frame/Disclosure.tsx`. */
export { Disclosure as Fold } from '../ui/frame/Disclosure.tsx';
