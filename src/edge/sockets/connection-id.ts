/** The size of each node's range of connection ids. All ids stay below 2^53. */
export const idsOfNode = 2 ** 28

/** The number of the node that has the connection with this id; 0 if nodes are not numbered. */
export const nodeOf = (connection: number): number => Math.floor(connection / idsOfNode)
