/** Names that a translator must leave alone, because readers type them or look them up. */

/** A path, a server, a constant such as `NEWLEADER` or `I-LOSS`, an identifier such as `dataVersion`, or a file. */
const NAME = /^(?:\/\S*|s\d+|[A-Z][A-Z\d_-]+|[a-z]+[A-Z]\w*|[\w-]+\.(?:ts|js|yaml|cfg|log)(?::\d+)*)$/;

/** The pattern of a zkCli command's first word. */
export const VERB = String.raw`(?:create|delete|deleteall|get|ls|multi|set|stat|sync|addWatch|getAcl|setAcl|reconfig)\b`;
const COMMAND = new RegExp(`^${VERB} [-/{]`);

let listNodes = (): readonly { readonly name: string }[] => [];

/** A client's name can be any word, so only the open run knows them. */
export function readNamesFrom(list: typeof listNodes): void {
  listNodes = list;
}

/** Whether the whole text is one name or command. */
export function isName(text: string): boolean {
  const word = text.trim();
  if (word.includes(' ')) return COMMAND.test(word);
  return NAME.test(word) || listNodes().some(({ name }) => name === word);
}
