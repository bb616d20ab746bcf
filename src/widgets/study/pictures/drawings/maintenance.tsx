/** A node's guests migrate away as far as they can, and then it reboots. */
import { MAINTENANCE } from '../../../../course/quiz/pictures/families/maintenance.ts';
import { guestDrawing } from '../parts/guest-nodes.tsx';

export default guestDrawing(MAINTENANCE);
