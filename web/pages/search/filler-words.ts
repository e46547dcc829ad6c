/** Words that a question has because it's a sentence. Some are rare in the manual, so they would outweigh its subject. */

const GROUPS = {
  asking: 'mean means meaning define definition know knows understand wonder point purpose about zablab simulate',
  modal: 'should want need needs must might may possible supposed able',
  lightVerbs:
    'use using work works make makes take takes give gives go goes come comes put let lets provide provides offer offers happen doing done being having',
  adverbs: 'exactly really actually ever even always already simply basically else instead anyway please',
  connectives: 'though through out between among within whether unless since like such these those here whom whose',
  quantities: 'many much more own way thing things something anything someone',
  // Splitting into words leaves these from contractions.
  contractions: 's t m ve ll don doesn didn isn aren wasn cant dont doesnt',
};

export const FILLER_WORDS: ReadonlySet<string> = new Set(Object.values(GROUPS).flatMap((words) => words.split(' ')));
