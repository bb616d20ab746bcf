/** A node loses power, and its guests restart wherever they find room. */
import { SPARE_ROOM } from '../../../../course/quiz/pictures/families/spare-room.ts';
import { guestDrawing } from '../parts/guest-nodes.tsx';

export default guestDrawing(SPARE_ROOM);
