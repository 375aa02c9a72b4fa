exports.twice = (n) => 2 * n
exports.isMain = require.main === module
