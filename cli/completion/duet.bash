# SPDX-License-Identifier: Apache-2.0
# Completion of duet for bash. The program itself knows its words and the names of the cluster.
_duet() {
    local cur words cword
    _get_comp_words_by_ref -n =: cur words cword || return
    mapfile -t COMPREPLY < <(duet __complete "${words[@]:1:cword-1}" "$cur" 2>/dev/null)
    [[ ${#COMPREPLY[@]} -eq 1 && ${COMPREPLY[0]} == *= ]] && compopt -o nospace
    # bash replaces only what follows the last = or : of the word.
    local breaks=${COMP_WORDBREAKS//[^=:]/}
    local kept=${cur%"${cur##*["$breaks"]}"}
    COMPREPLY=("${COMPREPLY[@]#"$kept"}")
}
complete -o default -F _duet duet
# The real pcs keeps its own completion.
if [[ /usr/sbin/pcs -ef /usr/bin/duet ]]; then
    complete -o default -F _duet pcs
fi
