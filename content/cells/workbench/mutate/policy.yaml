# Paste a MutatingAdmissionPolicy here, with its binding.
# To try it alone, switch off "webhook" below the table.
