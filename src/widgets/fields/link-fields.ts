/** @deprecated Use `linkCodec` and `oneOf` from `src/widgets/ui/controls/link-fields.ts`. */
export { wordIn } from '../../compat/widgets/link-fields.ts';
